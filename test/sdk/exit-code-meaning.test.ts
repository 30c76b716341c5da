import t from 'tap';
import { exitCodeMeaning } from '../../src/sdk/restarts.ts';

t.equal(exitCodeMeaning(127), 'command not found');
t.match(exitCodeMeaning(137), /SIGKILL/);
t.equal(exitCodeMeaning(42), undefined, 'most numbers mean what the application says');
