package dev.catamaran.tool.release;

import com.fasterxml.jackson.annotation.JsonCreator;
import dev.catamaran.judgement.MemberVersion;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Some releases, written as {@code 1.4.0 until 1.4.6, 2.0.0}. */
public record ReleaseRange(List<Span> spans) {

    /** The end itself is excluded. */
    public record Span(MemberVersion first, Optional<MemberVersion> end) {

        boolean contains(MemberVersion release) {
            return release.compareTo(first) >= 0
                    && end.filter(one -> release.compareTo(one) >= 0).isEmpty();
        }
    }

    @JsonCreator(mode = JsonCreator.Mode.DELEGATING)
    static ReleaseRange parse(String text) {
        return new ReleaseRange(
                Stream.of(text.split(", "))
                        .map(
                                span ->
                                        Stream.of(span.split(" until "))
                                                .map(end -> MemberVersion.parse(end).orElseThrow())
                                                .toList())
                        .map(ends -> new Span(ends.get(0), ends.stream().skip(1).findFirst()))
                        .toList());
    }

    public boolean contains(MemberVersion release) {
        return spans.stream().anyMatch(span -> span.contains(release));
    }

    public MemberVersion first() {
        return spans.get(0).first;
    }

    /** The first later release that is outside the range, for a release that is in it. */
    public Optional<MemberVersion> endAfter(MemberVersion release) {
        return spans.stream().filter(span -> span.contains(release)).findFirst().flatMap(Span::end);
    }
}
