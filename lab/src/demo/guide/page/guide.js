const REFRESH_MS = 300;
const STATES = { ready: 'ready to take over', 'not-ready': 'not ready to take over' };
const GONE = 'The demo is not responding. If it has stopped, run npm start and open the address that it prints.';
const NO_MANAGER = 'No manager is active at the moment.';

const byId = (id) => document.getElementById(id);

/** Leaves unchanged text alone, so that selections survive and screen readers do not repeat it. */
function write(element, text) {
  if (element.textContent !== text) element.textContent = text;
}

function addRow(name) {
  const row = byId('machine').content.firstElementChild.cloneNode(true);
  row.id = name;
  write(row.querySelector('strong'), name);
  return byId('machines').appendChild(row);
}

function showMachine({ name, state, canBeKilled, visits }) {
  const row = byId(name) ?? addRow(name);
  const [label, note, form, button] = row.querySelectorAll('.state, small, form, button');
  label.className = `state ${state}`;
  write(label, STATES[state] ?? state);
  if (visits !== null) write(note, [`${visits.answered} answered`, visits.headline].filter(Boolean).join(' · '));
  const [verb, words] = ['dead', 'starting'].includes(state) ? ['revive', 'Bring back'] : ['kill', 'Kill'];
  form.hidden = !canBeKilled;
  form.dataset.action = `${verb}/${name}`;
  write(button, words);
  button.setAttribute('aria-label', `${words} ${name}`);
}

function show(view) {
  for (const part of document.querySelectorAll('[data-variants]')) {
    part.hidden = !part.dataset.variants.includes(view.variant);
  }
  for (const field of ['url', 'answered', 'failed']) write(byId(field), String(view[field]));
  write(byId('pause'), `${(view.longestPauseMs / 1000).toFixed(1)} s`);
  write(byId('trouble'), view.isManagerAway ? NO_MANAGER : '');
  view.machines.forEach(showMachine);
}

async function ask(path, options) {
  try {
    const answer = await fetch(path, options);
    return { isDone: answer.ok, text: await answer.text() };
  } catch {
    return { isDone: false, text: GONE };
  }
}

async function refresh() {
  const { isDone, text } = await ask('state');
  if (isDone) show(JSON.parse(text));
  else write(byId('trouble'), text);
  setTimeout(refresh, REFRESH_MS);
}

document.addEventListener('submit', async (event) => {
  event.preventDefault();
  const form = event.target;
  const button = form.querySelector('button');
  if (button.hasAttribute('aria-disabled')) return;
  const output = form.querySelector('output') ?? byId('outcome');
  button.setAttribute('aria-disabled', 'true');
  output.className = '';
  write(output, 'Working…');
  const { isDone, text } = await ask(form.dataset.action, { method: 'POST', body: form.elements.text?.value });
  output.className = isDone ? '' : 'refused';
  write(output, text);
  button.removeAttribute('aria-disabled');
});

byId('blog').href = `http://blog.localhost:${location.port}/hello-world/`;
await refresh();
