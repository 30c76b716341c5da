import { defineScenario } from 'kubefault/testing';
import { removeCondition, setCondition } from '../node-condition.ts';

const type = 'ReadonlyFilesystem';

export default defineScenario({
  title: 'A Node has the condition ReadonlyFilesystem, as node-problem-detector sets it',
  fails: { 'node/problem-condition': [{ on: 'Node <worker2>', message: 'severe' }] },
  // node-problem-detector, which usually writes this condition, reads the kernel log. All Nodes of kind share one
  // kernel log, so the scenario writes the condition itself.
  fault: cluster =>
    setCondition(cluster, `${cluster.name}-worker2`, {
      type,
      status: 'True',
      reason: 'FilesystemIsReadOnly',
      message: 'EXT4-fs (sda1): Remounting filesystem read-only',
    }),
  repair: cluster => removeCondition(cluster, `${cluster.name}-worker2`, type),
});
