export { type PeerAddress, PeerConnection } from './peer-connection.js';
