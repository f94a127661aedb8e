package dev.catamaran.tool.jraftdisk;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.ref.WeakReference;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RocksLibraryTest {

    @Test
    void aLibraryStaysLoadedWhenNothingUsesIt(@TempDir Path folder) throws IOException {
        WeakReference<ClassLoader> loader =
                new WeakReference<>(
                        Rocks.library(Rocks.V8)
                                .loadBelow(folder)
                                .door()
                                .getClass()
                                .getClassLoader());

        System.gc();

        assertThat(loader.get()).isNotNull();
    }

    @Test
    void aJarIsLoadedOnce() throws IOException {
        assertThat(Rocks.library(Rocks.V8).load()).isSameAs(Rocks.library(Rocks.V8).load());
    }
}
