import type { Pod } from 'kubefault/resources';

/** Error messages of servers and their clients for a wrong user or password, or for an account without permissions. */
const refusals = [
  'Access denied for user|command denied to user', // MySQL, MariaDB
  'password authentication failed for user', // PostgreSQL
  'role "[^"]+" does not exist|permission denied for (?:table|relation|schema|database|sequence)', // PostgreSQL
  '\\bNOAUTH\\b|\\bWRONGPASS\\b|ERR invalid password|AUTH <password> called without any password', // Redis
  'SCRAM[-\\w ]* authentication failed|MongoServerError: Authentication failed|AuthenticationFailed', // MongoDB
  'not authorized on \\S+ to execute|command \\w+ requires authentication', // MongoDB
  'Could not find user "?\\w|UserNotFound', // MongoDB
  'Login failed for user', // SQL Server
  'ACCESS_REFUSED', // RabbitMQ
  'SaslAuthenticationException|SASL authentication (?:error|failed)', // Kafka
  'ORA-01017', // Oracle
  'returned error: (?:HTTP\\/\\S+ )?401', // wget, curl
  'LDAP: error code 49|LDAP Result Code 49', // Active Directory, OpenLDAP
  'InvalidAccessKeyId|SignatureDoesNotMatch', // S3
  '(?:invalid|wrong|bad) (?:credentials|username or password|user ?name/password)',
  '(?:401 Unauthorized|status(?: code)?:? 401).{0,80}(?:token|credential|password)',
];
const refusal = new RegExp(refusals.join('|'), 'i');

/** Does a log line report failed authentication or missing permissions? */
export const isRefusal = (text: string): boolean => refusal.test(text.slice(0, 2_000));

const server =
  /(?:^|\/)(?:postgres(?:ql)?|postgis|timescaledb(?:-ha)?|mysql(?:-server)?|mariadb(?:-galera)?|percona-server|mongo(?:db)?|redis|valkey|rabbitmq|kafka|openldap|minio)(?::|@|$)/;

/** Does a container run a server that others log in to? The name of its image decides. */
export function isServer({ spec }: Pod, container: string): boolean {
  const { image = '' } = spec?.containers?.find(({ name }) => name === container) ?? {};
  return server.test(image);
}
