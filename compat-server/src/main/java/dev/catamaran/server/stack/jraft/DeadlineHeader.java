package dev.catamaran.server.stack.jraft;

import dev.catamaran.server.stack.WriteDeadline;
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

/** Carries a {@link WriteDeadline} with a gRPC call, and a reading with its answer. */
final class DeadlineHeader {

    /** How a write is refused that is late, or whose sender does not know the clock yet. */
    static final Status.Code MISSED = Status.Code.FAILED_PRECONDITION;

    private static final Metadata.Key<String> HEADER =
            Metadata.Key.of("catamaran-clock", Metadata.ASCII_STRING_MARSHALLER);
    private static final Context.Key<WriteDeadline> CURRENT = Context.key("write-deadline");

    private DeadlineHeader() {}

    /** Gives the calls that {@code send} begins a deadline; JRaft's client takes no headers. */
    static void over(WriteDeadline deadline, Runnable send) {
        Context.ROOT.withValue(CURRENT, deadline).run(send);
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
                return stamped(deadline, next.newCall(method, options));
            } finally {
                Context.ROOT.detach(before);
            }
        }
    }

    private static <ReqT, RespT> ClientCall<ReqT, RespT> stamped(
            WriteDeadline deadline, ClientCall<ReqT, RespT> call) {
        return new SimpleForwardingClientCall<>(call) {
            @Override
            public void start(Listener<RespT> listener, Metadata headers) {
                headers.put(HEADER, deadline.next());
                super.start(
                        new SimpleForwardingClientCallListener<>(listener) {
                            @Override
                            public void onClose(Status status, Metadata trailers) {
                                deadline.heard(trailers.get(HEADER));
                                super.onClose(status, trailers);
                            }
                        },
                        headers);
            }
        };
    }

    /** The leader's side. */
    static final class Check implements ServerInterceptor {
        private final WriteDeadline.Check clock = new WriteDeadline.Check(System::nanoTime);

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
                            trailers.put(HEADER, clock.reading());
                            super.close(status, trailers);
                        }
                    };
            return new SimpleForwardingServerCallListener<>(next.startCall(telling, headers)) {
                /** Only now has all of it arrived. */
                @Override
                public void onHalfClose() {
                    if (clock.isInTime(deadline)) {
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
