// An application on the Go SDK 2.x. SdkApplication.java describes its input and output.
package main

import (
	"fmt"
	"io"
	"net"
	"os"
	"strconv"
	"strings"
	"time"

	"github.com/nacos-group/nacos-sdk-go/v2/clients"
	"github.com/nacos-group/nacos-sdk-go/v2/common/constant"
	"github.com/nacos-group/nacos-sdk-go/v2/vo"
)

func report(kind, text string) {
	fmt.Println("REPORT", time.Now().UnixMilli(), kind, text)
}

func must[T any](value T, err error) T {
	if err != nil {
		panic(err)
	}
	return value
}

func succeed(ok bool, err error) {
	if !must(ok, err) {
		panic("the SDK reports a failure")
	}
}

func server(address string) constant.ServerConfig {
	host, text, _ := net.SplitHostPort(address)
	port := must(strconv.ParseUint(text, 10, 16))
	return constant.ServerConfig{
		Scheme: "http", ContextPath: "/nacos", IpAddr: host, Port: port, GrpcPort: port + 1000}
}

func main() {
	go func() {
		io.Copy(io.Discard, os.Stdin)
		os.Exit(0)
	}()
	ip := os.Getenv("IP")

	// The SDK picks a server at random. It learns of the others late, so that the first one holds it.
	addresses := strings.Split(os.Getenv("SERVERS"), ",")
	servers := make([]constant.ServerConfig, len(addresses))
	for i := range servers {
		servers[i] = server(addresses[0])
	}
	settings := vo.NacosClientParam{ServerConfigs: servers, ClientConfig: constant.NewClientConfig(
		constant.WithUsername(os.Getenv("USERNAME")), constant.WithPassword(os.Getenv("PASSWORD")),
		constant.WithCacheDir("cache"), constant.WithLogDir("logs"), constant.WithUpdateCacheWhenEmpty(true))}
	naming := must(clients.NewNamingClient(settings))
	config := must(clients.NewConfigClient(settings))
	succeed(naming.RegisterInstance(vo.RegisterInstanceParam{
		ServiceName: "orders", Ip: ip, Port: 8080, Weight: 1, Enable: true, Healthy: true, Ephemeral: true}))
	succeed(config.PublishConfig(vo.ConfigParam{DataId: os.Getenv("NAME"), Group: "DEFAULT_GROUP", Content: ip}))
	for i := range servers {
		servers[i] = server(addresses[i])
	}

	orders := vo.ConfigParam{DataId: "orders", Group: "DEFAULT_GROUP",
		OnChange: func(_, _, _, value string) { report("config", value) }}
	report("config", must(config.GetConfig(orders)))
	succeed(true, config.ListenConfig(orders))
	for range time.Tick(500 * time.Millisecond) {
		// an error comes with an empty list
		hosts, _ := naming.SelectInstances(vo.SelectInstancesParam{ServiceName: "orders", HealthyOnly: true})
		var ips []string
		for _, host := range hosts {
			ips = append(ips, host.Ip)
		}
		report("list", strings.Join(ips, ","))
	}
}
