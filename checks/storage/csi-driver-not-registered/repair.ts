import { command, type Repair } from 'kubefault/sdk';

export const showDrivers = (): Repair => ({ look: command`kubectl get csidrivers,storageclasses` });
