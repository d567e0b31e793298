
import django.db.models.deletion
from django.db import migrations, models


class Migration(migrations.Migration):

    dependencies = [
        ('pasting', '0001_initial'),
    ]

    operations = [
        migrations.AddField(
            model_name='newsitem',
            name='belongs_to',
            field=models.ForeignKey(blank=True, null=True, on_delete=django.db.models.deletion.SET_NULL, related_name='photos', to='pasting.newsitem', verbose_name='所属信息稿'),
        ),
        migrations.AddField(
            model_name='newsitem',
            name='content_digest',
            field=models.CharField(blank=True, default='', max_length=64, verbose_name='文件摘要'),
        ),
        migrations.AddField(
            model_name='newsitem',
            name='outcome',
            field=models.CharField(blank=True, default='', max_length=400, verbose_name='去向'),
        ),
        migrations.AddField(
            model_name='newsitem',
            name='taken_for',
            field=models.CharField(choices=[('news', '信息稿'), ('photo', '照片'), ('table', '表格'), ('report', '往年的报告'), ('repeat', '重复的文件'), ('unread', '没有读入')], default='news', max_length=10, verbose_name='认作'),
        ),
        migrations.AlterField(
            model_name='newsitem',
            name='state',
            field=models.CharField(choices=[('waiting', '待核对'), ('recorded', '已登记'), ('set_aside', '不登记'), ('filed', '不是信息稿')], default='waiting', max_length=10, verbose_name='状态'),
        ),
    ]
