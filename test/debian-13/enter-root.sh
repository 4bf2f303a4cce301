# enter-root.sh ROOT WORK NODE CHECKOUT STATE COMMAND…: runs the command in the checkout, with ROOT as the file system.
# What the command changes in ROOT goes to WORK. It needs mount and process namespaces of its own.
set -eu
root=$1 work=$2 node=$3 checkout=$4 state=$5
shift 5
cd "$work"
mkdir written overlay-work new tmp
chmod 1777 tmp
mount -t overlay -o "lowerdir=$root,upperdir=written,workdir=overlay-work,volatile" overlay new
# The specs keep the sites' files in /tmp, which must be an ordinary file system.
mount --bind tmp new/tmp
mount -t proc proc new/proc
mount -t tmpfs -o mode=755 run new/run
mkdir new/run/netns new/run/lock
for directory in /dev /sys "$checkout" "$state"; do
  mkdir -p "new$directory"
  mount --rbind "$directory" "new$directory"
done
# The host's name servers are out of reach here, and each lookup would wait for them.
echo 'nameserver 127.0.0.1' >new/etc/resolv.conf
echo "127.0.1.1 $(uname -n)" >>new/etc/hosts
touch new/usr/local/bin/node
mount --bind "$node" new/usr/local/bin/node
# chroot would not do, because the kernel allows no user namespaces in it, and the sandboxes need them.
cd new
pivot_root . mnt
umount --lazy /mnt
cd "$checkout"
# The shell stays as the first process, because that one has to reap the daemons that end.
"$@"
exit
