import t from 'tap';
import { openmetrics } from '../../src/reporters/openmetrics.ts';
import type { RunEvent } from '../../src/results/event.ts';
import { everyVerdict, nothing, stream, text } from './every-verdict.ts';

const print = (events: readonly RunEvent[] = everyVerdict): Promise<string> =>
  text(openmetrics(stream(events), { color: false }));
t.test('the metrics agree with the gate', async t => {
  const metrics = await print();
  t.match(metrics, 'kubefault_run_blocks{cluster="kind.lab"} 1\n');
  t.match(
    metrics,
    'kubefault_check_status{cluster="kind.lab",check="service/fails",layer="service",status="fails"} 1\n',
  );
  t.match(
    metrics,
    'kubefault_check_status{cluster="kind.lab",check="service/fails",layer="service",status="passes"} 0\n',
  );
  t.match(
    metrics,
    'kubefault_check_findings{cluster="kind.lab",check="config/waived",severity="high",waived="true"} 1\n',
  );
  t.match(metrics, 'kubefault_resource_gaps{cluster="kind.lab",resource="v1/Node"} 1\n');
  t.match(await print(nothing), 'kubefault_run_blocks{cluster="nothing"} 1\n');
  t.ok(metrics.endsWith('\n# EOF\n'));
});
