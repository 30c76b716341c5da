import { defineScenario } from 'kubefault/testing';
import { softEviction } from '../soft-eviction.ts';

export default defineScenario({
  title: 'A worker has DiskPressure: its free disk space is below the eviction threshold',
  fails: { 'node/disk-pressure': [{ on: 'Node <worker2>', message: 'pressed' }] },
  ...softEviction('nodefs.available', '99.9%'),
});
