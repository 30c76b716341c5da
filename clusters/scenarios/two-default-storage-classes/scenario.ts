import { defineScenario } from 'kubefault/testing';

export default defineScenario({
  title: 'A second StorageClass is marked as the default',
  fails: { 'storage/default-storage-class-ambiguous': [{ on: 'StorageClass standard', message: 'overruled' }] },
  works: async ({ kubectl }) => (await kubectl(['get', 'storageclasses'])).match(/\(default\)/g)?.length === 1,
  repair: async ({ kubectl }) => {
    await kubectl([
      'annotate',
      'storageclass',
      'standard',
      'storageclass.kubernetes.io/is-default-class=true',
      '--overwrite',
    ]);
    await kubectl(['delete', 'storageclass', 'two-default-storage-classes']);
  },
});
