/* 代表之家 worker.js: pages and files of one door, kept on the telephone or the office's computer.
   The server writes SAID before this text: see web/service_worker.py. */
"use strict";
/* global SAID */
var STORE = "daibiao-" + (SAID.store ? SAID.store + "-" : "") + "files-",
  FILES = STORE + SAID.edition,
  PAGES = "daibiao-pages",
  PATIENCE = 10000;

self.addEventListener("install", function (event) {
  event.waitUntil(
    caches
      .open(FILES)
      .then(function (kept) {
        return kept.addAll(SAID.files);
      })
      .then(function () {
        return self.skipWaiting();
      }),
  );
});

/* the other door keeps files of its own beside these */
self.addEventListener("activate", function (event) {
  event.waitUntil(
    caches
      .keys()
      .then(function (names) {
        return Promise.all(
          names
            .filter(function (name) {
              return name !== FILES && name.indexOf(STORE) === 0;
            })
            .map(function (name) {
              return caches.delete(name);
            }),
        );
      })
      .then(function () {
        return self.clients.claim();
      }),
  );
});

/* only a page that was really given: not the login page, not an error, no paper to take away */
function keep(path, answer) {
  var is_page = /^text\/html/.test(answer.headers.get("Content-Type") || "");
  if (!answer.ok || answer.redirected || !is_page) return Promise.resolve();
  return caches.open(PAGES).then(function (kept) {
    return kept.put(path, answer);
  });
}

function kept(path) {
  return caches.open(PAGES).then(function (pages) {
    return pages.match(path, { ignoreVary: true });
  });
}

/* the pages ask for it when somebody is logged in, some for pages of their own */
self.addEventListener("message", function (event) {
  var paths = event.data === "keep" ? SAID.pages : event.data.keep;
  if (!paths) return;
  event.waitUntil(
    Promise.all(
      paths.map(function (path) {
        return fetch(path, { credentials: "same-origin" }).then(
          function (answer) {
            return keep(path, answer);
          },
          function () {
            /* next time */
          },
        );
      }),
    ),
  );
});

function otherwise(path) {
  var instead =
    SAID.otherwise.charAt(0) === "^" ? (path.match(SAID.otherwise) || [""])[0] : SAID.otherwise;
  return kept(path)
    .then(function (page) {
      return page || kept(instead);
    })
    .then(function (page) {
      return page || Response.error();
    });
}

/* the network first; where it does not answer in time, what is kept. A part of a page has no other */
function page(event, path, instead) {
  var asked = fetch(event.request).then(function (answer) {
    event.waitUntil(keep(path, answer.clone()));
    return answer;
  });
  var tired = new Promise(function (answer) {
    setTimeout(function () {
      kept(path).then(function (one) {
        if (one) answer(one);
      });
    }, PATIENCE);
  });
  return Promise.race([asked, tired]).catch(function () {
    return instead(path);
  });
}

self.addEventListener("fetch", function (event) {
  var request = event.request,
    url = new URL(request.url);
  if (url.origin !== self.location.origin) return;
  if (request.method === "GET" && SAID.files.indexOf(url.pathname) >= 0) {
    event.respondWith(
      caches.match(request, { ignoreVary: true }).then(function (file) {
        return file || fetch(request);
      }),
    );
  } else if (url.pathname.indexOf(SAID.under) === 0 && request.mode === "navigate") {
    event.respondWith(
      request.method === "GET"
        ? page(event, url.pathname, otherwise)
        : fetch(request).catch(function () {
            return otherwise("");
          }),
    );
  } else if (
    url.pathname.indexOf(SAID.under) === 0 &&
    request.method === "GET" &&
    request.headers.get("HX-Request")
  ) {
    event.respondWith(
      page(event, url.pathname, function (path) {
        return kept(path).then(function (part) {
          return part || Response.error();
        });
      }),
    );
  }
});
