import type { Socket } from 'node:net';

/** The destination, source and firewall mark of a socket. */
export interface DialTarget {
  readonly address: string;
  readonly port: number;
  /** Null lets the kernel choose. */
  readonly sourceAddress: string | null;
  /** SO_MARK of the socket's packets, socket(7); null: none. */
  readonly mark: number | null;
  readonly timeoutMs: number;
}

/** A datagram socket that is connected to one peer: an ICMP error of the peer arrives as an error. */
export interface DatagramSocket {
  send(bytes: Uint8Array): void;
  onMessage(listener: (bytes: Buffer) => void): void;
  onError(listener: (error: Error) => void): void;
  close(): void;
}

/** Opens sockets to real servers. Rejects with an error whose `code` is the system's (`ECONNREFUSED`, `ETIMEDOUT`…). */
export interface Dialer {
  /** A connected stream; the caller closes it. */
  tcp(target: DialTarget): Promise<Socket>;
  /** Opens a connection and closes it with a reset at once: the cheapest proof that a port is open. */
  connect(target: DialTarget): Promise<void>;
  udp(target: DialTarget): Promise<DatagramSocket>;
  /** Sends one ICMP echo and returns the round-trip time in milliseconds. The port is ignored. */
  ping(target: DialTarget): Promise<number>;
}

/** Whether a host is up, regardless of its services. `unknown` means that the lack of a reply proves nothing. */
export type MachineSign = 'alive' | 'silent' | 'unknown';

/** Tests a host by ping and ARP or neighbour discovery, within the target's timeout. The port is ignored. */
export interface MachinePort {
  signOf(target: DialTarget): Promise<MachineSign>;
}

/** Runs a program on the director as an unprivileged user. Never throws because of an exit status. */
export interface ProgramPort {
  run(program: {
    readonly argv: readonly string[];
    /** The last arguments, which the director's list of allowed checks does not name. */
    readonly server: readonly [address: string, port: string];
    readonly user: string;
    readonly timeoutMs: number;
    readonly maxOutputBytes: number;
  }): Promise<{ readonly exitCode: number; readonly stdout: string; readonly stderr: string }>;
}

/** Reads a file on the director. */
export interface CheckFilePort {
  /** Returns at most the first `maxBytes`, or null if the file does not exist. With 0, the file is not opened. */
  read(path: string, maxBytes: number): Promise<string | null>;
}
