package dev.catamaran.tool.live.nacos;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.catamaran.tool.live.RefusedException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class PagesTest {

    @Test
    void losesNoEntryOfAListThatShrinksBetweenPages() throws IOException {
        List<Integer> list = new ArrayList<>(List.of(1, 2, 3));
        Pages.Fetch<Integer> as1x =
                number -> {
                    List<Integer> page = list.stream().skip((number - 1) * 2L).limit(2).toList();
                    int count = page.isEmpty() ? 0 : list.size();
                    list.remove(Integer.valueOf(1));
                    return new Pages.Page<>(page, count);
                };

        assertThat(Pages.all("numbers", as1x)).contains(2, 3);
    }

    @Test
    void refusesPagesThatNeverAddUp() {
        Pages.Fetch<Integer> lossy =
                number -> new Pages.Page<>(number == 1 ? List.of(1) : List.of(), 2);

        assertThatThrownBy(() -> Pages.all("numbers", lossy)).isInstanceOf(RefusedException.class);
    }
}
