import { defineScenario } from 'kubefault/testing';
import { softEviction } from '../soft-eviction.ts';

export default defineScenario({
  title: 'A worker has MemoryPressure: its available memory is below the eviction threshold',
  fails: { 'node/memory-pressure': [{ on: 'Node <worker2>', message: 'pressed' }] },
  ...softEviction('memory.available', '99.9%'),
});
