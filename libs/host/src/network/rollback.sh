# Rolls a network change back if the agent has died or hangs. Its arguments are the seconds to wait, the file of the
# pending change, that file's name during a rollback, and the command to run. A confirmation renames the same file,
# so only one of the two can succeed.
#
# directorate-agent writes a copy of this file to the node, and overwrites changes to that copy.
left=$1
while [ "$left" -gt 0 ]; do
  [ -e "$2" ] || exit 0
  sleep 1
  left=$((left - 1))
done
mv "$2" "$3" || exit 0
rolling_back=$3
shift 3
"$@"
rm -f "$rolling_back"
