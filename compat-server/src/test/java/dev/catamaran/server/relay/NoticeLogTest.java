package dev.catamaran.server.relay;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class NoticeLogTest {

    private final NoticeLog log = new NoticeLog();

    private static ChangeNotice notice(String dataId) {
        return new ChangeNotice(dataId, "G", "", "", false, "", 1);
    }

    @Test
    void tellsEachServerFromWhereItStandsUntilNoticesAreOld() {
        log.add(notice("a"), 0);
        log.add(notice("b"), 1_000);

        assertThat(log.after(0, 1_000).orElseThrow().notice()).isEqualTo(notice("a"));
        assertThat(log.after(1, 1_000).orElseThrow().notice()).isEqualTo(notice("b"));
        assertThat(log.after(2, 1_000)).isEmpty();
        assertThat(log.after(0, NoticeLog.RETENTION_MS + 1).orElseThrow().notice())
                .isEqualTo(notice("b"));
    }

    @Test
    void dropsTheOldestWhenItIsFull() {
        ChangeNotice large = notice("x".repeat((int) NoticeLog.MAX_BYTES / 5));
        for (int i = 0; i < 3; i++) {
            log.add(large, 0);
        }

        assertThat(log.after(0, 0).orElseThrow().number()).isEqualTo(2);
    }
}
