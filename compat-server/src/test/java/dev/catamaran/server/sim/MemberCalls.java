package dev.catamaran.server.sim;

import dev.catamaran.server.member.MemberClient;
import dev.catamaran.server.member.report.MemberReporter;
import dev.catamaran.server.stack.StackPosition;
import dev.catamaran.server.transition.SealCollector;
import dev.catamaran.server.transition.SealCollector.SealRequest;
import dev.catamaran.server.transition.Witnesses;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import tools.jackson.databind.json.JsonMapper;

/** What members say to each other over HTTP, answered as their controllers do. */
final class MemberCalls implements MemberClient {

    private static final JsonMapper JSON = JsonMapper.builder().build();
    private static final String LOOPBACK = "127.0.0.1";

    private final Network network;
    private final SimProcess process;

    MemberCalls(Network network, SimProcess process) {
        this.network = network;
        this.process = process;
    }

    @Override
    public CompletableFuture<MemberResponse> send(
            String method,
            String address,
            String pathAndQuery,
            String contentType,
            byte[] body,
            Duration timeout) {
        return network.ask(
                process, address, timeout, member -> answer(member, method, pathAndQuery, body));
    }

    private static CompletableFuture<MemberResponse> answer(
            SimMember member, String method, String path, byte[] body) {
        if (path.equals(SealCollector.PATH)) {
            SealRequest asked = JSON.readValue(body, SealRequest.class);
            return member.seals()
                    .seal(asked.stack(), asked.epoch(), Duration.ofMillis(asked.timeoutMs()))
                    .handle(MemberCalls::sealed);
        }
        if (path.equals(Witnesses.PATH)) {
            Witnesses.Question asked = JSON.readValue(body, Witnesses.Question.class);
            return member.seals()
                    .digestAt(asked.stack(), asked.sealed(), Duration.ofMillis(asked.timeoutMs()))
                    .handle(
                            (digest, failure) ->
                                    failure == null
                                            ? response(200, digest)
                                            : response(503, "not there yet"));
        }
        String data =
                method.equals("POST") && path.equals(MemberReporter.PATH)
                        ? JSON.writeValueAsString(member.roster().receive(body, LOOPBACK).data())
                        : member.roster().selfJson();
        return CompletableFuture.completedFuture(
                response(200, "{\"code\":200,\"message\":null,\"data\":" + data + "}"));
    }

    private static MemberResponse sealed(StackPosition position, Throwable failure) {
        return failure == null
                ? response(200, JSON.writeValueAsString(position))
                : response(503, "not sealed: " + failure.getMessage());
    }

    private static MemberResponse response(int status, String text) {
        return new MemberResponse(status, text.getBytes(StandardCharsets.UTF_8));
    }
}
