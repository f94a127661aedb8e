package dev.catamaran.server.boot;

import dev.catamaran.judgement.Stack;
import dev.catamaran.server.lease.LeaseTransport;
import dev.catamaran.server.member.HttpMemberClient;
import dev.catamaran.server.member.report.GrpcReports;
import dev.catamaran.server.member.report.MemberReporter;
import dev.catamaran.server.member.report.MemberRoster;
import dev.catamaran.server.settings.ServerSettings;
import dev.catamaran.server.stack.RegistryStack;
import dev.catamaran.server.time.Clockwork;
import dev.catamaran.server.transition.Decider;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ScheduledExecutorService;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationContextInitializer;
import org.springframework.context.ConfigurableApplicationContext;

/**
 * Breaks a member on purpose, so that it can be seen that the rehearsal notices. It lives among the
 * tests only: no packed jar holds it.
 */
public final class FaultPlanter
        implements ApplicationContextInitializer<ConfigurableApplicationContext> {

    /** System property that names the fault. */
    public static final String PROPERTY = "planted.fault";

    /** Every 100th record is never copied, though the mirror is told that it was. */
    public static final String MIRROR_DROPS = "mirror-drops";

    /** What clients remove is never removed by the mirror, though it is told that it was. */
    public static final String MIRROR_FORGETS_DELETES = "mirror-forgets-deletes";

    /** As with dropped records, and the judge takes any two digests for equal. */
    public static final String JUDGE_IGNORES_DIGESTS = "judge-ignores-digests";

    /** One member says ok to writes of later epochs without asking who the primary is. */
    public static final String SERVES_WITHOUT_EPOCH = "serves-without-epoch";

    /** Real servers are told no version, as by one of 1.x. */
    public static final String REPORTS_NO_VERSION = "reports-no-version";

    /** Every candidate of the raft of 1.x gets the vote, in whatever term. */
    public static final String VOTES_FOR_ALL = "votes-for-all";

    /** A member dies at a failpoint that a file in its home names, see {@link DeadlyClockwork}. */
    public static final String DIES_WHEN_TOLD = "dies-when-told";

    /** A member keeps the heartbeats of 1.x clients to itself. */
    public static final String BEATS_NOT_PASSED_ON = "beats-not-passed-on";

    @Override
    public void initialize(ConfigurableApplicationContext context) {
        String fault = System.getProperty(PROPERTY, "");
        if (fault.equals(VOTES_FOR_ALL)) {
            context.getBeanFactory().registerSingleton("carelessVoter", new CarelessVoter());
        } else if (!fault.isEmpty()) {
            context.addBeanFactoryPostProcessor(
                    factory -> factory.addBeanPostProcessor(new Planting(fault, context)));
        }
    }

    private record Planting(String fault, ApplicationContext context) implements BeanPostProcessor {
        @Override
        public Object postProcessAfterInitialization(Object bean, String name) {
            if (fault.equals(DIES_WHEN_TOLD)) {
                return bean instanceof Clockwork clockwork
                        ? new DeadlyClockwork(
                                clockwork, () -> context.getBean(ServerSettings.class).home())
                        : bean;
            }
            if (fault.equals(BEATS_NOT_PASSED_ON)) {
                return bean instanceof LeaseTransport transport
                        ? new BeatDroppingTransport(transport)
                        : bean;
            }
            if (bean instanceof Stacks stacks) {
                return planted(stacks);
            }
            if (bean instanceof Decider judge && fault.equals(JUDGE_IGNORES_DIGESTS)) {
                return new CarelessJudge(judge);
            }
            if (bean instanceof MemberReporter && fault.equals(REPORTS_NO_VERSION)) {
                return new MemberReporter(
                        context.getBean(MemberRoster.class),
                        new VersionlessClient(context.getBean(HttpMemberClient.class)),
                        GrpcReports.NONE,
                        context.getBean(ScheduledExecutorService.class),
                        context.getBean(ServerSettings.class).reportInterval());
            }
            return bean;
        }

        private Stacks planted(Stacks stacks) {
            Map<Stack, RegistryStack> byId = new TreeMap<>(stacks.byId());
            if (fault.equals(SERVES_WITHOUT_EPOCH)) {
                byId.computeIfPresent(Stack.JRAFT, (id, stack) -> FaultyStack.deaf(stack));
            } else if (fault.equals(MIRROR_FORGETS_DELETES)) {
                byId.replaceAll((id, stack) -> FaultyStack.forgetful(stack));
            } else if (!fault.equals(REPORTS_NO_VERSION)) {
                byId.replaceAll((id, stack) -> FaultyStack.dropping(stack));
            }
            return new Stacks(byId);
        }
    }
}
