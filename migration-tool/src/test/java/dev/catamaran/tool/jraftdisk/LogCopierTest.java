package dev.catamaran.tool.jraftdisk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LogCopierTest {
    @TempDir Path folder;

    private RocksDoor.Store open(Path log) throws IOException {
        return Rocks.loaded(Rocks.V8).door().openToRead(log, WalMode.ABSOLUTE, folder);
    }

    private void assertCopiedUpTo(LoadedRocks rocks, GroupFolder group, long index)
            throws IOException {
        new LogCopier(rocks, folder).copy(group.log(), folder.resolve("copy"));
        try (RocksDoor.Store copy = open(folder.resolve("copy"))) {
            assertThat(copy.lastKey(Family.ENTRIES).orElseThrow()).isEqualTo(LogPass.key(index));
        }
    }

    @Test
    void aLibraryUnpackedElsewhereCopiesSeveralBatches() throws IOException {
        GroupFolder group = StoreFixture.small(folder).entry(5, new byte[5 << 20]).write(Rocks.V5);
        assertCopiedUpTo(Rocks.library(Rocks.V8).loadBelow(folder), group, 10);
    }

    @Test
    void aHalfWrittenLastRecordIsDropped() throws IOException {
        GroupFolder group = StoreFixture.small(folder).write(Rocks.V5);
        Path wal = StoreFixture.file(group, ".log");
        byte[] bytes = Files.readAllBytes(wal);
        Files.write(wal, Arrays.copyOf(bytes, bytes.length - 3));
        assertCopiedUpTo(Rocks.loaded(Rocks.V8), group, 9);
    }

    @Test
    void aDamagedLogIsNotCopiedAsAShorterOne() throws IOException {
        GroupFolder group = StoreFixture.small(folder).write(Rocks.V5);
        Path wal = StoreFixture.file(group, ".log");
        byte[] bytes = Files.readAllBytes(wal);
        bytes[30] ^= 1;
        Files.write(wal, bytes);
        assertThatIOException()
                .isThrownBy(
                        () ->
                                new LogCopier(Rocks.loaded(Rocks.V8), folder)
                                        .copy(group.log(), folder.resolve("copy")))
                .withMessageContainingAll(group.log().toString(), "catamaran inspect");
    }

    @Test
    void aChangedMissingOrExtraKeyIsFound() throws IOException {
        Path log = StoreFixture.small(folder).write(Rocks.V8).log();
        for (int index : new int[] {5, 11}) {
            Path changed =
                    StoreFixture.small(folder.resolve("at" + index))
                            .entry(index, new byte[1])
                            .write(Rocks.V8)
                            .log();
            try (RocksDoor.Store one = open(log);
                    RocksDoor.Store other = open(changed)) {
                String key = "%016x".formatted(index);
                assertThatIOException()
                        .isThrownBy(() -> LogCopier.verify(one, other))
                        .withMessageContaining(key);
                assertThatIOException()
                        .isThrownBy(() -> LogCopier.verify(other, one))
                        .withMessageContaining(key);
            }
        }
    }
}
