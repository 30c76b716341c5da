import { defineContract } from 'kubefault/testing';
import check from './check.ts';

export default defineContract(check, {
  pass: ['pass-plain', 'pass-file', 'pass-lines', 'pass-not-used', 'pass-other-references'],
  fail: {
    'fail-line-break': [
      {
        on: 'Secret shop/db',
        message: 'lineBreak',
        fix: `kubectl get secret/db -n shop -o 'go-template={"stringData":{ {{- printf "%q:%q" "password" (index .data "password" | base64decode) -}} }}' | sed -E 's/(\\\\[rn])+"[}][}]$/"}}/' | kubectl patch secret/db -n shop --patch-file /dev/stdin`,
        text: 'has a trailing newline in key password, which Pod cart-1 uses as an environment variable',
      },
    ],
    'fail-not-encoded': [
      {
        on: 'Secret shop/db',
        message: 'binary',
        fix: `kubectl patch secret/db -n shop -p '{"stringData":{"password":"'<VALUE>'"}}'`,
        text: 'has binary data in key password, which Pod cart-1 uses as an environment variable; was it base64-encoded?',
      },
    ],
    'fail-encoded-twice': [
      {
        on: 'Secret shop/db',
        message: 'encodedTwice',
        fix: `kubectl get secret/db -n shop -o 'go-template={"data":{ {{- printf "%q:%q" "password" (index .data "password" | base64decode) -}} }}' | kubectl patch secret/db -n shop --patch-file /dev/stdin`,
        text: 'has a value that is base64-encoded twice in key password, which Pod cart-1 uses as an environment variable',
      },
    ],
    'fail-used-by-deployment': [
      {
        on: 'Secret shop/db',
        message: 'lineBreak',
        fix: `kubectl get secret/db -n shop -o 'go-template={"stringData":{ {{- printf "%q:%q" "password" (index .data "password" | base64decode) -}} }}' | sed -E 's/(\\\\[rn])+"[}][}]$/"}}/' | kubectl patch secret/db -n shop --patch-file /dev/stdin && kubectl rollout restart deployment/cart -n shop`,
      },
    ],
    'fail-immutable': [{ on: 'Secret shop/db', message: 'lineBreak', fix: null }],
  },
  notApplicable: ['na-file'],
  healthyWithout: {
    'Pod spec.**': 'a Secret that no Pod uses in an environment variable is read as a file',
  },
});
