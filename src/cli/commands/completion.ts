import { Argument, type Command } from 'commander';

/** Each script asks `kubefault __complete` for candidates. Without candidates, the shell completes file names. */
const scripts: Readonly<Record<string, string>> = {
  bash: `_kubefault() {
  local IFS=$'\\n'
  # An equals sign and a colon are parts of a word here. For bash they part words, and are one themselves.
  local line="\${COMP_LINE:0:COMP_POINT}" current="\${COMP_WORDS[COMP_CWORD]}" words
  [[ "$current" == [:=] ]] && current=
  IFS=' ' read -ra words <<< "$line"
  [[ "$line" == *' ' ]] && words+=('')
  COMPREPLY=($(kubefault __complete "\${words[@]:1}" 2>/dev/null))
  local before="\${words[-1]%"$current"}"
  COMPREPLY=("\${COMPREPLY[@]#"$before"}")
}
complete -o default -o bashdefault -F _kubefault kubefault
`,
  zsh: `#compdef kubefault
_kubefault() {
  local -a candidates
  candidates=(\${(f)"$(kubefault __complete "\${(@)words[2,CURRENT]}" 2>/dev/null)"})
  if (( \${#candidates} )); then compadd -- "\${candidates[@]}"; else _files; fi
}
# In a folder of fpath, this file is the function that the first completion calls.
if [[ "\${funcstack[1]}" == _kubefault ]]; then _kubefault "$@"; else compdef _kubefault kubefault; fi
`,
  fish: `function _kubefault
  set -l candidates (kubefault __complete (commandline -opc)[2..] (commandline -ct) 2>/dev/null)
  if set -q candidates[1]
    printf '%s\\n' $candidates
  else
    __fish_complete_path (commandline -ct)
  end
end
complete -c kubefault -f -a '(_kubefault)'
`,
};

export function define(command: Command): void {
  command
    .addArgument(new Argument('<shell>', 'the shell').choices(Object.keys(scripts)))
    .addHelpText(
      'after',
      `
Examples:
  source <(kubefault completion bash)
  kubefault completion zsh > "\${fpath[1]}/_kubefault"
  kubefault completion fish > ~/.config/fish/completions/kubefault.fish

Completion for kubectl fault needs kubectl_complete-fault on the PATH. The package includes this command.`,
    )
    .action((shell: string) => {
      process.stdout.write(scripts[shell] ?? '');
    });
}
