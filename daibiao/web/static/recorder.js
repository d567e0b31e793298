/* 代表之家 recorder.js: a voice recorded on the page: press to begin, press to end, listen, record again.
   Where the browser cannot, the button stays hidden and a recorded file is chosen instead. */
(function () {
  "use strict";
  var SECONDS = 60;

  /* `heard` is given each recording; the answer stops a running one and calls back when it is there */
  window.daibiao.recorder = function (button, input, heard) {
    var words = button.querySelector("span"),
      first = words.textContent,
      running = null,
      player = null,
      clock = null,
      after = null;

    function listen(blob) {
      if (!player) {
        player = document.createElement("audio");
        player.controls = true;
        player.className = "heard";
        player.setAttribute("aria-label", "刚才的录音");
        button.parentNode.parentNode.insertBefore(player, button.parentNode.nextSibling);
      }
      player.src = URL.createObjectURL(blob);
    }
    function ended(stream, parts, type) {
      stream.getTracks().forEach(function (track) {
        track.stop();
      });
      clearInterval(clock);
      running = null;
      button.classList.remove("is-on");
      var blob = new Blob(parts, { type: type });
      words.textContent = "重新录音";
      listen(blob);
      heard(blob);
      window.daibiao.say("录音完成，可以听一遍");
      if (after) {
        after();
        after = null;
      }
    }
    function begin(stream) {
      var parts = [],
        left = SECONDS;
      running = new MediaRecorder(stream);
      running.ondataavailable = function (event) {
        parts.push(event.data);
      };
      running.onstop = function () {
        ended(stream, parts, running.mimeType);
      };
      running.start();
      button.classList.add("is-on");
      words.textContent = "正在录音，点一下停止";
      clock = setInterval(function () {
        left -= 1;
        words.textContent = "还可录" + left + "秒，点一下停止";
        if (left <= 0 && running) running.stop();
      }, 1000);
    }
    function choose() {
      button.hidden = true;
      input.closest("label").hidden = false;
    }
    if (navigator.mediaDevices && window.MediaRecorder) {
      button.hidden = false;
      input.closest("label").hidden = true;
      button.addEventListener("click", function () {
        if (running) {
          running.stop();
          return;
        }
        navigator.mediaDevices.getUserMedia({ audio: true }).then(begin, function () {
          choose();
          window.daibiao.say("没有允许录音，可以选一段录好的");
        });
      });
    }
    return {
      /* false where nothing is being recorded */
      stop: function (then) {
        if (!running) return false;
        after = then;
        running.stop();
        return true;
      },
      forget: function () {
        words.textContent = first;
        if (player) {
          player.remove();
          player = null;
        }
      },
    };
  };
})();
