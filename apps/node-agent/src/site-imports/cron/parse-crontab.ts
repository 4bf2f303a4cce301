import { type CpanelAccount, cpanelCronJob } from '#libs/contracts';

const JOB = /^(@\w+|\S+(?:\s+\S+){4})\s+(.+)$/s;
const VARIABLE = /^(\w+)\s*=/;
/** cPanel sets these in every crontab. */
const USUAL_VARIABLES = ['SHELL', 'MAILTO'];
/** Where cPanel and CloudLinux keep their versions of PHP. */
const PHP =
  /(?<![\w/])(?:\/usr(?:\/local)?\/bin\/ea-php\d+|(?:\/usr\/local|\/opt\/cpanel\/ea-php\d+\/root\/usr|\/opt\/alt\/php\d+\/usr)\/bin\/php)(?=\s)/g;
const PATH = /(?<![\w/:.])(?:\/|~\/|\$HOME\/)[^\s'";&|<>)]+/g;

export interface MovedPages {
  /** The home directory on the former server, and the document root relative to it. Empty if all paths stay. */
  readonly home: string;
  readonly root: string;
  /** The directory that has these pages now. */
  readonly pages: string;
}

/** Reads the jobs of a crontab, and adapts the paths of PHP and of the pages in their commands. */
export function parseCrontab(crontab: string, moved: MovedPages): Pick<CpanelAccount, 'cronJobs' | 'notes'> {
  const result: Pick<CpanelAccount, 'cronJobs' | 'notes'> = { cronJobs: [], notes: [] };
  for (const [index, text] of crontab.split(/\r\n?|\n/).entries()) {
    const line = text.replaceAll('\t', ' ').trim();
    const variable = VARIABLE.exec(line)?.[1];
    if (line === '' || line.startsWith('#') || USUAL_VARIABLES.includes(variable ?? '')) continue;
    const note = (ending: string): void => void result.notes.push(`Line ${index + 1} of the crontab ${ending}.`);
    const [, schedule = '', command = ''] = JOB.exec(line) ?? [];
    const job = cpanelCronJob.safeParse({
      schedule: schedule.replaceAll(/ +/g, ' '),
      command: adaptCommand(command, moved),
    });
    if (variable !== undefined) note(`sets the variable ${variable}, which the jobs do not get`);
    else if (command.includes('\uFFFD')) note('was skipped, because it is not in UTF-8. Add the job by hand');
    else if (!job.success) note('was skipped, because its schedule is not supported or its command is too long');
    else if (/(?<!\\)%/.test(command)) note('was skipped, because cron ends a command at a % without a backslash');
    else {
      result.cronJobs.push(job.data);
      if (moved.root !== '' && job.data.command.includes(`${moved.home}/`))
        note('uses files outside of the document root, which are not imported');
    }
  }
  return result;
}

function adaptCommand(command: string, { home, root, pages }: MovedPages): string {
  const former = `${home}/${root}`;
  const adaptPath = (written: string): string => {
    const path = written.replace(/^(~|\$HOME)/, () => home);
    return root !== '' && `${path}/`.startsWith(`${former}/`) ? pages + path.slice(former.length) : path;
  };
  const adapted = command.replaceAll(PHP, 'php').replaceAll(PATH, adaptPath).replaceAll('\\%', '%');
  // cron started the job in the home directory, which is now `html`.
  return root === '' && command !== '' ? `cd html && ${adapted}` : adapted;
}
