// An application on the Node SDK. SdkApplication.java describes its input and output.
const { NacosConfigClient, NacosNamingClient } = require('nacos');

const { SERVERS, USERNAME, PASSWORD, NAME, IP, HOME } = process.env;
const report = (kind, text) => console.log('REPORT', Date.now(), kind, text);
const warn = error => console.error(new Date(), error.message);
const logger = { debug() {}, info() {}, warn: console.error, error: console.error };

async function main() {
  const login = { username: USERNAME, password: PASSWORD };
  const naming = new NacosNamingClient({ serverList: SERVERS, logger, ...login });
  naming.on('error', warn);
  await naming.ready();
  await naming.registerInstance('orders', { ip: IP, port: 8080 });

  const config = new NacosConfigClient({ serverAddr: SERVERS, cacheDir: HOME, ...login });
  config.on('error', warn);
  await config.publishSingle(NAME, 'DEFAULT_GROUP', IP);
  config.subscribe({ dataId: 'orders', group: 'DEFAULT_GROUP' }, value => report('config', value));

  setInterval(async () => {
    const hosts = await naming.getAllInstances('orders');
    report('list', hosts.filter(host => host.healthy).map(host => host.ip).join(','));
  }, 500);
}

process.stdin.on('end', () => process.exit()).resume();
main();
