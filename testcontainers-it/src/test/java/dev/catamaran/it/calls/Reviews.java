package dev.catamaran.it.calls;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** The verdicts of {@code calls/reviews.txt}. The first that matches a difference applies. */
public final class Reviews {
    /**
     * A verdict.
     *
     * @param name for a harmful difference, its name in {@code behavior-changes.yaml}
     * @param differences each matches the whole text of the differences that were reviewed
     */
    public record Review(boolean harmful, String name, List<Pattern> differences) {}

    private final List<Review> reviews = new ArrayList<>();

    public Reviews(List<String> lines) {
        for (String line : lines) {
            String[] words = line.split("[ :]", 3);
            if (words[0].equals("harmful") || words[0].equals("harmless")) {
                reviews.add(new Review(words[0].equals("harmful"), words[1], new ArrayList<>()));
            } else if (line.startsWith("  ")) {
                // the columns of a difference are separated by " | ", which is no alternative here
                String pattern = line.strip().replace(" | ", " \\| ");
                reviews.get(reviews.size() - 1).differences.add(Pattern.compile(pattern));
            }
        }
    }

    public List<Review> all() {
        return List.copyOf(reviews);
    }

    public Optional<Review> of(Difference difference) {
        String text = difference.toString();
        return reviews.stream()
                .filter(one -> one.differences.stream().anyMatch(p -> p.matcher(text).matches()))
                .findFirst();
    }
}
