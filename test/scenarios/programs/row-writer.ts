/**
 * Inserts a numbered row at a steady rate, each on a new connection as PHP does, and prints the number of each row that
 * was confirmed. Usage: `node row-writer.js SOCKET NAME PASSWORD`, where NAME is that of the database and of its user.
 */
import { createConnection } from 'mysql2/promise';

const INTERVAL_MS = 100;
const [socketPath = '', name = '', password = ''] = process.argv.slice(2);

async function insert(id: number): Promise<void> {
  const connection = await createConnection({ socketPath, user: name, database: name, password, connectTimeout: 2000 });
  connection.on('error', () => undefined);
  try {
    await connection.query('INSERT INTO entry VALUES (?)', [id]);
    process.stdout.write(`${id}\n`);
  } finally {
    connection.destroy();
  }
}

let lastId = 0;
setInterval(() => {
  lastId += 1;
  insert(lastId).catch(() => undefined);
}, INTERVAL_MS);
