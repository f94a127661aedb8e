package dev.catamaran.tool.schema;

import dev.catamaran.judgement.MemberVersion;
import dev.catamaran.tool.schema.Gap.Effect;
import java.util.List;
import java.util.stream.Stream;

/**
 * What a range of Nacos versions with the same tables can do on a schema. Pure.
 *
 * @param reasons why it does not start or write
 * @param limits what else fails, such as logins
 */
public record VersionSupport(
        String versions,
        boolean starts,
        boolean writes,
        List<String> reasons,
        List<String> limits) {

    private record Range(String name, MemberVersion first) {}

    private static final List<Range> LATEST =
            List.of(
                    new Range("2.5.0", NacosTables.GRAY),
                    new Range("2.5.1 to 3.0", NacosTables.GRAY_ONLY));

    /**
     * All ranges, oldest first.
     *
     * @param byPlugin whether the database needs a datasource plugin, which exists from 2.2 on
     */
    public static List<VersionSupport> of(Schema schema, boolean byPlugin) {
        Stream<Range> earlier =
                byPlugin
                        ? Stream.of(new Range("2.2 to 2.4", NacosTables.ENCRYPTION))
                        : Stream.of(
                                new Range("1.1", NacosTables.FIRST),
                                new Range("1.2 to 2.0", NacosTables.LOGINS),
                                new Range("2.1 to 2.4", NacosTables.ENCRYPTION));
        return Stream.concat(earlier, LATEST.stream()).map(range -> of(schema, range)).toList();
    }

    private static VersionSupport of(Schema schema, Range range) {
        List<Gap> gaps = SchemaPlan.of(schema, range.first()).gaps();
        List<String> noStart = problems(gaps, Effect.NO_START);
        List<String> reasons =
                Stream.concat(noStart.stream(), problems(gaps, Effect.NO_WRITE).stream()).toList();
        return new VersionSupport(
                range.name(),
                noStart.isEmpty(),
                reasons.isEmpty(),
                reasons,
                problems(gaps, Effect.FEATURE));
    }

    private static List<String> problems(List<Gap> gaps, Effect effect) {
        return gaps.stream().filter(gap -> gap.effect() == effect).map(Gap::problem).toList();
    }
}
