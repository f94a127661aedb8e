"""An application on the Python SDK before 2.0. SdkApplication.java describes its input and output."""
import os
import select
import sys
import threading
import time

import nacos

IP = os.environ["IP"]
# Without a cluster the SDK registers in "None" and beats in "DEFAULT", so Nacos 1.x lists it twice.
INSTANCE = ("orders", IP, 8080, "DEFAULT")


def report(kind, text):
    os.write(1, f"REPORT {int(time.time() * 1000)} {kind} {text}\n".encode())


def beat(client):
    """Old versions leave the heartbeats to the application."""
    while True:
        time.sleep(5)
        try:
            client.send_heartbeat(*INSTANCE)
        except Exception as error:
            print("the heartbeat failed:", repr(error), file=sys.stderr)


def main():
    client = nacos.NacosClient(
        os.environ["SERVERS"], username=os.environ["USERNAME"], password=os.environ["PASSWORD"])
    client.publish_config(os.environ["NAME"], "DEFAULT_GROUP", IP, timeout=20)
    report("config", client.get_config("orders", "DEFAULT_GROUP"))
    client.add_config_watcher(
        "orders", "DEFAULT_GROUP", lambda change: report("config", change["content"]))
    if hasattr(client, "heartbeats"):
        client.add_naming_instance(*INSTANCE, heartbeat_interval=5)
    else:
        client.add_naming_instance(*INSTANCE)
        threading.Thread(target=beat, args=(client,), daemon=True).start()

    while not select.select([sys.stdin], [], [], 0.5)[0]:
        try:
            hosts = client.list_naming_instance("orders")["hosts"]
            report("list", ",".join(host["ip"] for host in hosts if host["healthy"]))
        except Exception as error:
            report("list", repr(error))


if __name__ == "__main__":
    main()
