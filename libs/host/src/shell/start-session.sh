# sshd runs this as the site's user for each session, with the sandbox's entry program as the argument (ADR 0058). The
# client's command is only passed on here, and is read by a shell inside the sandbox.
#
# directorate-agent writes a copy of this file to the node, and overwrites changes to that copy.

# The session is killed when its sshd exits. If that has already happened, the parent is now a process of root.
kill -0 "$PPID" || exit
exec /usr/bin/perl "$1" "${USER%%.*}" /bin/sh -c '
  command=${SSH_ORIGINAL_COMMAND-}
  unset SSH_ORIGINAL_COMMAND MAIL OLDPWD
  case $command in
    "") exec /bin/bash --login ;;
    # Without bash in between, a .bashrc that prints something cannot disturb SFTP.
    /usr/lib/openssh/sftp-server) exec "$command" ;;
    *) exec /bin/bash -c -- "$command" ;;
  esac'
