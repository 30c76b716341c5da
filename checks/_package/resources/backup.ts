import { defineResource, type Metadata } from 'kubefault/resources';

/** The fields that the checks read. */
export interface Backup {
  readonly kind: 'Backup';
  readonly apiVersion: string;
  readonly metadata: Metadata;
  readonly status?: {
    readonly conditions?: readonly {
      readonly type?: string;
      readonly status?: string;
      readonly reason?: string;
      readonly message?: string;
      readonly lastTransitionTime?: string;
    }[];
  };
}

export const Backup = defineResource<Backup>()({
  id: 'acme.example/v1/Backup',
  plural: 'backups',
  namespaced: true,
  custom: true,
});
