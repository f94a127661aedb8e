"""An application on the Python SDK from 2.0 on. SdkApplication.java describes its input and output."""
import asyncio
import os
import select
import sys
import time
import types

# The SDK always imports the client of Alibaba's key service, but uses it only for encrypted configs.
for name in ("alibabacloud_kms20160120", "alibabacloud_kms20160120.client", "alibabacloud_tea_openapi"):
    sys.modules[name] = types.SimpleNamespace(models=None, Client=None)

from v2 import nacos

IP = os.environ["IP"]


def report(kind, text):
    os.write(1, f"REPORT {int(time.time() * 1000)} {kind} {text}\n".encode())


async def changed(tenant, group, data_id, content):
    report("config", content)


async def main():
    # The SDK picks a server at random. It learns of the others late, so that the first one holds it.
    first, *others = os.environ["SERVERS"].split(",")
    settings = (nacos.ClientConfigBuilder().server_address(first)
                .username(os.environ["USERNAME"]).password(os.environ["PASSWORD"]).build())
    # the first calls at a cold server can take longer than the default 3 s
    settings.grpc_config.grpc_timeout = 20_000
    naming = await nacos.NacosNamingService.create_naming_service(settings)
    config = await nacos.NacosConfigService.create_config_service(settings)
    settings.server_list.extend(others)

    await naming.register_instance(nacos.RegisterInstanceParam(service_name="orders", ip=IP, port=8080))
    await config.publish_config(
        nacos.ConfigParam(data_id=os.environ["NAME"], group="DEFAULT_GROUP", content=IP))
    settings.grpc_config.grpc_timeout = nacos.GRPCConfig().grpc_timeout
    await config.add_listener("orders", "DEFAULT_GROUP", changed)

    while not select.select([sys.stdin], [], [], 0)[0]:
        hosts = await naming.list_instances(
            nacos.ListInstanceParam(service_name="orders", healthy_only=True, subscribe=True))
        report("list", ",".join(host.ip for host in hosts))
        await asyncio.sleep(0.5)


asyncio.run(main())
