export { aboutCustomObject, ofCustomObjects } from './circumstances.ts';
export type { CustomObject } from './fields.ts';
export { generalHealthOf } from './general-rules.ts';
export { generationBehind, problemIn, type SheetHealth, sheetHealthOf } from './health.ts';
export { AddOnResource, CustomResource, groupAndKindOf, sameKindAs } from './resources.ts';
export { pastRun } from './runs.ts';
export type { Sheet } from './sheet.ts';
export { sheetOf } from './sheets.ts';
