import { defineContract } from 'kubefault/testing';
import check from './check.ts';

const pod = 'Pod shop/cart-1';
const each = (message: 'refused' | 'refuses', pods: string) =>
  pods.split(' ').map(name => ({ on: `Pod shop/${name}`, message }));

export default defineContract(check, {
  pass: [
    'pass-once',
    'pass-corrected',
    'pass-other-errors',
    'pass-outside-of-sample',
    'pass-long-line',
    'pass-visitors-mistype-passwords',
    'pass-visitors-after-a-restart',
  ],
  fail: {
    'fail-healthy-pod': [
      {
        on: pod,
        message: 'refused',
        look: 'kubectl logs pod/cart-1 -n shop -c cart --tail=50',
        text: "container cart fails to authenticate to a server, or is denied access: pymysql.err.OperationalError: (1045, \"Access denied for user 'shop'@'10.244.1.7' (using password: YES)\")",
      },
    ],
    'fail-many-programs': [{ on: pod, message: 'refused' }],
    'fail-account-without-rights': [{ on: pod, message: 'refused' }],
    'fail-at-server': [
      {
        on: pod,
        message: 'refuses',
        text: 'container cart rejects the credentials or permissions of a client: FATAL: password authentication failed for user "shop"',
      },
    ],
    'fail-sql-servers': each(
      'refuses',
      'postgresql postgis timescaledb timescaledb-ha mysql mysql-server mariadb mariadb-galera percona-server',
    ),
    'fail-other-servers': each('refuses', 'mongo mongodb redis valkey rabbitmq kafka openldap minio'),
    'fail-clients': each('refused', 'orders billing import events'),
    'fail-two-containers-not-ready': [
      { on: 'Pod shop/web-1', message: 'refused', look: 'kubectl logs pod/web-1 -n shop -c web --tail=50 --previous' },
      { on: 'Pod shop/web-1', message: 'refused' },
    ],
  },
  notApplicable: ['na-finished', 'na-being-deleted'],
  inconclusive: ['inconclusive-log-not-recorded', 'inconclusive-no-state'],
  healthyWithout: {
    'Pod status.**': 'only a Pod that has started writes a log',
    'Pod spec.containers.**': 'a Pod without containers writes no log',
  },
});
