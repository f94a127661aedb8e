package dev.catamaran.server.proof;

import dev.catamaran.judgement.MemberEvidence.Sightings;
import dev.catamaran.server.member.MemberDirectory;
import dev.catamaran.server.member.MemberInfo;
import java.util.List;
import java.util.Optional;

/** Members of ours that are all planned and heard. */
record AllUp(String self, List<String> addresses) implements MemberDirectory {

    @Override
    public List<String> planned() {
        return addresses();
    }

    @Override
    public List<MemberInfo> members() {
        return addresses().stream()
                .map(
                        address ->
                                new MemberInfo(
                                        address,
                                        address.equals(self),
                                        MemberInfo.Kind.CATAMARAN,
                                        Optional.empty(),
                                        MemberInfo.Reach.GOOD,
                                        Sightings.NONE))
                .toList();
    }
}
