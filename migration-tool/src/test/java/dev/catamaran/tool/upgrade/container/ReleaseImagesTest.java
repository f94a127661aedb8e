package dev.catamaran.tool.upgrade.container;

import static org.assertj.core.api.Assertions.assertThat;

import dev.catamaran.tool.release.NacosReleases;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ReleaseImagesTest {
    @ParameterizedTest
    @CsvSource({
        "2.0.3,2.5.1,true",
        "2.0.3,2.1.2 2.5.1,true",
        "2.0.3,2.2.3 2.3.2 2.5.1,false",
        "2.2.3,2.5.1,false",
        "2.5.1,3.0.3,false"
    })
    void onlyARollThatSkipsRocksDb7NeedsRebuiltLogs(String from, String way, boolean expected) {
        ReleaseImages images =
                new ReleaseImages(
                        Stream.of(way.split(" "))
                                .collect(Collectors.toMap(one -> "nacos:" + one, one -> one)));
        assertThat(images.needRebuiltLogs(NacosReleases.version(from))).isEqualTo(expected);
    }
}
