import { defineScenario } from 'kubefault/testing';
import { softEviction } from '../soft-eviction.ts';

export default defineScenario({
  title: 'A worker has PIDPressure: its available PIDs are below the eviction threshold',
  fails: { 'node/pid-pressure': [{ on: 'Node <worker2>', message: 'pressed' }] },
  ...softEviction('pid.available', '100M'),
});
