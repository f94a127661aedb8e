package dev.catamaran.tool.upgrade.hosts;

import dev.catamaran.tool.upgrade.platform.Cleanup;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Lists and removes what an upgrade has left on hosts. */
record HostsCleanup(List<RemoteHost> nodes) implements Cleanup {

    @Override
    public List<Leftover> list() throws IOException, InterruptedException {
        List<Leftover> all = new ArrayList<>();
        for (RemoteHost node : nodes()) {
            all.addAll(parse(node.host().address(), ask(node, List.of("leftovers"))));
        }
        return all;
    }

    static List<Leftover> parse(String node, String output) {
        List<Leftover> leftovers = new ArrayList<>();
        Matcher line = Pattern.compile("(?m)^leftover (\\w+) (\\w+) (\\d+) (.+)$").matcher(output);
        while (line.find()) {
            Kind kind = Kind.valueOf(line.group(1));
            boolean inUse = !line.group(2).equals("unused");
            long megabytes = Long.parseLong(line.group(3));
            leftovers.add(new Leftover(node, kind, inUse, megabytes, line.group(4)));
        }
        return leftovers;
    }

    @Override
    public void remove(List<Leftover> chosen, Consumer<String> log)
            throws IOException, InterruptedException {
        for (RemoteHost node : nodes()) {
            log.accept("cleaning up " + node.host().address());
            List<String> action = new ArrayList<>(List.of("remove-leftovers"));
            chosen.stream()
                    .filter(one -> one.node().equals(node.host().address()))
                    .forEach(one -> action.add(one.path()));
            ask(node, action);
        }
    }

    private static String ask(RemoteHost node, List<String> action)
            throws IOException, InterruptedException {
        return node.ask(action.toArray(String[]::new)).outOrFail(node.host().address() + ": ");
    }
}
