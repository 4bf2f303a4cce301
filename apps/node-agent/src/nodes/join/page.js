'use strict';
const part = (id) => document.getElementById(id);
const token = location.hash.slice(1);
let expiresAt = 0;

async function call(method, path) {
  const response = await fetch(path, { method, headers: { 'x-directorate-page': token } });
  const body = await response.json();
  if (!response.ok) throw new Error(body.message);
  show(body);
}

function show(state) {
  part('fault').textContent = '';
  part('who').textContent = state.hostname + ' (node id ' + state.nodeId + ')';
  part('member').textContent =
    state.member === null
      ? 'This server is not a member of a cluster.'
      : 'This server is ' +
        state.member.machineName +
        ' of cluster ' +
        state.member.clusterName +
        (state.isConnected ? '; it is connected to the manager.' : '; it is not connected to the manager now.');
  part('make').textContent = state.offered === null ? 'Make a join key' : 'Make a new join key';
  expiresAt = state.offered === null ? 0 : Date.parse(state.offered.expiresAt);
  if (state.offered !== null && part('key').value !== state.offered.key) part('key').value = state.offered.key;
  tick();
}

function tick() {
  const seconds = Math.max(0, Math.floor((expiresAt - Date.now()) / 1000));
  part('offer').hidden = seconds === 0;
  part('left').textContent = Math.floor(seconds / 60) + ' min ' + String(seconds % 60).padStart(2, '0') + ' s';
}

function report(error) {
  part('fault').textContent = error.message;
}

part('make').addEventListener('click', () => {
  call('POST', '/api/key').catch(report);
});
part('copy').addEventListener('click', async () => {
  part('key').select();
  try {
    await navigator.clipboard.writeText(part('key').value);
    part('copied').textContent = 'Copied.';
  } catch {
    part('copied').textContent = 'Press Ctrl+C to copy the selected key.';
  }
});
setInterval(tick, 1000);
setInterval(() => {
  call('GET', '/api/state').catch(report);
}, 5000);
call('GET', '/api/state').catch(report);
