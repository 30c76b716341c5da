/** A question to the program that tests the network from one origin. */
export type ProbeQuestion =
  | {
      readonly ask: 'connect';
      readonly host: string;
      readonly port: number;
      readonly expects?: Expectation;
    }
  /** Asks a name server for the addresses of a full name. Without `server`, that of the Pod. */
  | { readonly ask: 'lookup'; readonly name: string; readonly server?: string }
  /** Resolves a name as programs do, with the search list of the Pod. */
  | { readonly ask: 'resolve'; readonly name: string }
  | { readonly ask: 'nameservers' };

/** The work of the source for one document. */
export type ProbeTask =
  | { readonly task: 'places' }
  /** Starts a second Pod on a Node. No Pod may connect to this Pod, and its DNS settings are those of the Node. */
  | { readonly task: 'isolated'; readonly node: string }
  | { readonly task: 'question'; readonly from: string; readonly question: ProbeQuestion };
/**
 * The event that must follow an accepted connection: TLS begins, or a large answer arrives. `silence`: a policy should
 * forbid the connection, and may need some seconds to take effect.
 */
export type Expectation = 'tls' | 'large-answer' | 'silence';
