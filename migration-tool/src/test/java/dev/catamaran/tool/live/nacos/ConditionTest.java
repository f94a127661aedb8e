package dev.catamaran.tool.live.nacos;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ConditionTest {

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    NOT_IN_CATALOG | 500 | caused: service G@@orders is not found!;       | true
                    NOT_IN_CATALOG | 400 | {"code":21008,"message":"service not exist"}   | true
                    NOT_IN_CATALOG | 404 | <h1>404 page not found</h1>                    | false
                    NOT_SERVED     | 200 | {"hosts":[{"metadata":{"tls":"disabled"}}]}    | false
                    ABSENT         | 400 | {"code":30000,"data":"port 21008 is taken"}    | false
                    NO_UPSTREAM    | 503 | no Nacos server answers of 127.0.0.2:8848      | false
                    """)
    void onlyAFailureInTheWordsOrWithTheCodeOfNacosCounts(
            Condition condition, int status, String body, boolean said) {
        ServerReply reply = new ServerReply(ServerCall.get("/any"), status, body, Map.of());

        assertThat(reply.says(condition)).isEqualTo(said);
    }
}
