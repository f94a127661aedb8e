package dev.catamaran.server.stack.jraft;

import static java.util.Objects.requireNonNull;

import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.Context;
import io.grpc.ForwardingClientCall.SimpleForwardingClientCall;
import io.grpc.ForwardingClientCallListener.SimpleForwardingClientCallListener;
import io.grpc.ForwardingServerCall.SimpleForwardingServerCall;
import io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.Status;
import java.time.Duration;
import java.util.Optional;
import java.util.UUID;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a forwarded write from being taken after its sender has given it up. TCP delivers what a
 * bad network has held for half a minute, and the deadline of gRPC counts from the arrival: the
 * write would undo what its client has been acknowledged since.
 *
 * <p>So a write has a deadline on the leader's own monotonic clock. Each answer brings a reading of
 * that clock, which is never ahead of it; times of day need not agree. Real servers neither send
 * nor mind the header. One instance is what a sender knows of one leader.
 */
final class WriteDeadline {

    /** How a write is refused that is late, or whose sender does not know the clock yet. */
    static final Status.Code MISSED = Status.Code.FAILED_PRECONDITION;

    /** Clocks drift apart by 0.3 s at most in this time (500 ppm). */
    static final Duration READING_LASTS = Duration.ofMinutes(10);

    private static final Metadata.Key<String> HEADER =
            Metadata.Key.of("catamaran-clock", Metadata.ASCII_STRING_MARSHALLER);
    private static final Context.Key<WriteDeadline> CURRENT = Context.key("write-deadline");

    private final Duration allowed;
    private final LongSupplier nanoClock;
    private volatile Optional<Reading> last = Optional.empty();

    /** A time on one clock; each start of a member has another. */
    private record Time(String clock, long nanos) {
        static Optional<Time> parse(@Nullable String text) {
            String[] parts = String.valueOf(text).split(" ", 2);
            try {
                return parts.length == 2
                        ? Optional.of(new Time(parts[0], Long.parseLong(parts[1])))
                        : Optional.empty();
            } catch (NumberFormatException e) {
                return Optional.empty();
            }
        }

        String after(long moreNanos) {
            return clock + " " + (nanos + moreNanos);
        }
    }

    private record Reading(Time theirs, long ownNanos) {}

    /** For writes that may be under way for {@code allowed}. */
    WriteDeadline(Duration allowed, LongSupplier nanoClock) {
        this.allowed = requireNonNull(allowed, "allowed is null");
        this.nanoClock = requireNonNull(nanoClock, "nanoClock is null");
    }

    /** Gives the calls that {@code send} begins a deadline; JRaft's client takes no headers. */
    void over(Runnable send) {
        Context.ROOT.withValue(CURRENT, this).run(send);
    }

    /** The deadline of a write that leaves now. */
    String next() {
        long now = nanoClock.getAsLong();
        return last.filter(read -> now - read.ownNanos() < READING_LASTS.toNanos())
                .map(read -> read.theirs().after(now - read.ownNanos() + allowed.toNanos()))
                .orElse("unknown");
    }

    /** Takes the reading that an answer has brought, if any. */
    void heard(@Nullable String reading) {
        Time.parse(reading)
                .ifPresent(time -> last = Optional.of(new Reading(time, nanoClock.getAsLong())));
    }

    /** The sender's side. */
    static final class Stamp implements ClientInterceptor {
        @Override
        public <ReqT, RespT> ClientCall<ReqT, RespT> interceptCall(
                MethodDescriptor<ReqT, RespT> method, CallOptions options, Channel next) {
            WriteDeadline deadline = CURRENT.get();
            if (deadline == null) {
                return next.newCall(method, options);
            }
            // answers are heard in the call's context, and what they set off must not inherit it
            Context before = Context.ROOT.attach();
            try {
                return deadline.stamped(next.newCall(method, options));
            } finally {
                Context.ROOT.detach(before);
            }
        }
    }

    private <ReqT, RespT> ClientCall<ReqT, RespT> stamped(ClientCall<ReqT, RespT> call) {
        return new SimpleForwardingClientCall<>(call) {
            @Override
            public void start(Listener<RespT> listener, Metadata headers) {
                headers.put(HEADER, next());
                super.start(
                        new SimpleForwardingClientCallListener<>(listener) {
                            @Override
                            public void onClose(Status status, Metadata trailers) {
                                heard(trailers.get(HEADER));
                                super.onClose(status, trailers);
                            }
                        },
                        headers);
            }
        };
    }

    /** The leader's side. */
    static final class Check implements ServerInterceptor {
        private final String clock = UUID.randomUUID().toString();
        private final LongSupplier nanoClock;

        Check(LongSupplier nanoClock) {
            this.nanoClock = requireNonNull(nanoClock, "nanoClock is null");
        }

        String reading() {
            return new Time(clock, nanoClock.getAsLong()).after(0);
        }

        boolean isInTime(String deadline) {
            return Time.parse(deadline)
                    .filter(
                            time ->
                                    time.clock().equals(clock)
                                            && time.nanos() - nanoClock.getAsLong() > 0)
                    .isPresent();
        }

        @Override
        public <ReqT, RespT> ServerCall.Listener<ReqT> interceptCall(
                ServerCall<ReqT, RespT> call,
                Metadata headers,
                ServerCallHandler<ReqT, RespT> next) {
            String deadline = headers.get(HEADER);
            if (deadline == null) {
                return next.startCall(call, headers);
            }
            ServerCall<ReqT, RespT> telling =
                    new SimpleForwardingServerCall<>(call) {
                        @Override
                        public void close(Status status, Metadata trailers) {
                            trailers.put(HEADER, reading());
                            super.close(status, trailers);
                        }
                    };
            return new SimpleForwardingServerCallListener<>(next.startCall(telling, headers)) {
                /** Only now has all of it arrived. */
                @Override
                public void onHalfClose() {
                    if (isInTime(deadline)) {
                        super.onHalfClose();
                    } else {
                        telling.close(
                                MISSED.toStatus().withDescription("it came too late"),
                                new Metadata());
                    }
                }
            };
        }
    }
}
