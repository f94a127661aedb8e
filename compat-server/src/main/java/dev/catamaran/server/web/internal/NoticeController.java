package dev.catamaran.server.web.internal;

import dev.catamaran.server.naming.Params;
import dev.catamaran.server.relay.ChangeNotice;
import dev.catamaran.server.relay.NoticeForwarder;
import dev.catamaran.server.web.Responses;
import jakarta.servlet.http.HttpServletRequest;
import java.util.Optional;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestMapping;
import org.springframework.web.bind.annotation.RestController;

/** What Nacos members ask every member about configuration. */
@RestController
@RequestMapping("/nacos/v1/cs/communication")
final class NoticeController {

    private final NoticeForwarder notices;

    NoticeController(NoticeForwarder notices) {
        this.notices = notices;
    }

    /** A change notice from Nacos up to 2.2.0, which repeats it until it is answered. */
    @GetMapping("/dataChange")
    ResponseEntity<String> changed(HttpServletRequest request) {
        Params params = new Params(request);
        Params headers = new Params(request::getHeader, Optional.empty());
        notices.toCompanions(
                new ChangeNotice(
                        params.required("dataId"),
                        params.required("group"),
                        params.text("tenant", ""),
                        params.text("tag", ""),
                        headers.flag(false, "isBeta"),
                        "",
                        (long) headers.number("lastModified", -1)));
        return Responses.json(200, "true");
    }

    /**
     * The console's listener query. Relayed listeners show at the upstream. The typo is Nacos's.
     */
    @GetMapping({"/configWatchers", "/watcherConfigs"})
    ResponseEntity<String> listeners() {
        return Responses.json(200, "{\"lisentersGroupkeyStatus\":{}}");
    }
}
