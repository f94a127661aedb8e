package dev.catamaran.server.transition;

import dev.catamaran.server.member.MemberDirectory;
import dev.catamaran.server.member.MemberInfo;
import java.util.List;

/** Members of which only the addresses are known; the first is this one. */
record Planned(List<String> planned) implements MemberDirectory {

    @Override
    public String self() {
        return planned.get(0);
    }

    @Override
    public List<String> addresses() {
        return planned;
    }

    @Override
    public List<MemberInfo> members() {
        return List.of();
    }
}
