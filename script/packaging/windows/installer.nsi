; The installer for one Windows user. script/package defines VERSION, STAGE and OUTPUT.
;   setup.exe [/S] [/AUTOSTART=1|0]
; The data lie in $LOCALAPPDATA\daibiao, which nothing here touches.
Target amd64-unicode
RequestExecutionLevel user
ManifestDPIAware true
AllowSkipFiles off

!include MUI2.nsh
!include FileFunc.nsh
!include Sections.nsh
!include WinVer.nsh

!define NAME "代表之家"
!define PYTHON "$INSTDIR\python\pythonw.exe"
!define OPEN "-I -X utf8 -m daibiao open"
!define AT_LOGIN "$SMSTARTUP\${NAME}.lnk"
!define UNINSTALL_KEY "Software\Microsoft\Windows\CurrentVersion\Uninstall\daibiao"

Name "${NAME}"
BrandingText "${NAME} ${VERSION}"
OutFile "${OUTPUT}"

!define MUI_ICON "${STAGE}/daibiao.ico"
!define MUI_UNICON "${STAGE}/daibiao.ico"
!define MUI_COMPONENTSPAGE_NODESC
!define MUI_COMPONENTSPAGE_TEXT_TOP "安装不用联网。已经装过的，台账全部保留。"
!define MUI_FINISHPAGE_RUN
!define MUI_FINISHPAGE_RUN_FUNCTION Launch
!define MUI_UNCONFIRMPAGE_TEXT_TOP "只卸载程序。台账和备份保留在 $LOCALAPPDATA\daibiao。"
!insertmacro MUI_PAGE_COMPONENTS
!insertmacro MUI_PAGE_INSTFILES
!insertmacro MUI_PAGE_FINISH
!insertmacro MUI_UNPAGE_CONFIRM
!insertmacro MUI_UNPAGE_INSTFILES
!insertmacro MUI_LANGUAGE SimpChinese

; Fixed, because folders below it are deleted whole.
!macro SetFolder
    StrCpy $INSTDIR "$LOCALAPPDATA\daibiao-program"
!macroend

!macro Shortcut LINK OPTIONS
    CreateShortcut "${LINK}" "${PYTHON}" "${OPEN} --icon ${OPTIONS}" "$INSTDIR\daibiao.ico"
!macroend

; Waits until no process runs PROGRAM, which Windows then lets us open for writing; else gives up.
!macro AwaitEnd PROGRAM
    ${If} ${FileExists} "${PROGRAM}"
        ${For} $1 1 30
            FileOpen $0 "${PROGRAM}" a
            ${IfThen} $0 != "" ${|} ${Break} ${|}
            Sleep 1000
        ${Next}
        ${If} $0 == ""
            MessageBox MB_ICONSTOP "${NAME}还在运行。请重新启动电脑后再试一次。" /SD IDOK
            Abort
        ${EndIf}
        FileClose $0
    ${EndIf}
!macroend

; Stops the server, and gives up before deleting anything if a process still uses the files.
!macro RemoveProgram
    SetOutPath "$INSTDIR"
    ${If} ${FileExists} "${PYTHON}"
        ExecWait '"${PYTHON}" ${OPEN} --stop'
    ${EndIf}
    !insertmacro AwaitEnd "${PYTHON}"
    !insertmacro AwaitEnd "$INSTDIR\python\python.exe"
    RMDir /r "$INSTDIR\python"
    Delete "${AT_LOGIN}"
!macroend

Section "${NAME}"
    SectionIn RO
    !insertmacro RemoveProgram
    File /r "${STAGE}/*"
    WriteUninstaller "$INSTDIR\uninstall.exe"

    CreateDirectory "$SMPROGRAMS\${NAME}"
    !insertmacro Shortcut "$DESKTOP\${NAME}.lnk" ""
    !insertmacro Shortcut "$SMPROGRAMS\${NAME}\${NAME}.lnk" ""
    !insertmacro Shortcut "$SMPROGRAMS\${NAME}\忘了密码.lnk" "--forgotten"
    !insertmacro Shortcut "$SMPROGRAMS\${NAME}\停止${NAME}.lnk" "--stop"

    WriteRegStr HKCU "${UNINSTALL_KEY}" DisplayName "${NAME}"
    WriteRegStr HKCU "${UNINSTALL_KEY}" DisplayVersion "${VERSION}"
    WriteRegStr HKCU "${UNINSTALL_KEY}" DisplayIcon "$INSTDIR\daibiao.ico"
    WriteRegStr HKCU "${UNINSTALL_KEY}" UninstallString '"$INSTDIR\uninstall.exe"'
    WriteRegDWORD HKCU "${UNINSTALL_KEY}" NoModify 1
    WriteRegDWORD HKCU "${UNINSTALL_KEY}" NoRepair 1
SectionEnd

Section /o "开机自动运行" StartAtLogin
    CreateDirectory "$SMSTARTUP"
    !insertmacro Shortcut "${AT_LOGIN}" "--no-browser"
SectionEnd

Section Uninstall
    !insertmacro SetFolder
    !insertmacro RemoveProgram
    Delete "$DESKTOP\${NAME}.lnk"
    RMDir /r "$SMPROGRAMS\${NAME}"
    Delete "$INSTDIR\daibiao.cmd"
    Delete "$INSTDIR\daibiao.ico"
    Delete "$INSTDIR\uninstall.exe"
    SetOutPath "$TEMP"
    RMDir "$INSTDIR"
    DeleteRegKey HKCU "${UNINSTALL_KEY}"
SectionEnd

Function .onInit
    ${IfNot} ${AtLeastWin10}
        MessageBox MB_ICONSTOP "${NAME}要装在 Windows 10 或 11 上。这台电脑可以用浏览器打开装在别处的${NAME}。" /SD IDOK
        Abort
    ${EndIf}
    !insertmacro SetFolder
    ${GetParameters} $0
    ${GetOptions} $0 "/AUTOSTART=" $1
    ${If} $1 == ""
    ${AndIf} ${FileExists} "${AT_LOGIN}"
        StrCpy $1 1 ; an upgrade keeps the choice
    ${EndIf}
    ${If} $1 == 1
        !insertmacro SelectSection ${StartAtLogin}
    ${EndIf}
FunctionEnd

Function Launch
    Exec '"${PYTHON}" ${OPEN} --icon'
FunctionEnd
